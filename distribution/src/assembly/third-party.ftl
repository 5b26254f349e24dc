The libraries in lib/, each with the licences that its makers offer. The directories beside this file hold the licence
texts and notices that the jars carry. The jars in lib/client and lib/spark contain some of the same libraries.
In a release, bom.cdx.json lists the libraries in the CycloneDX format.
<#list dependencyMap as entry>
<#assign library = entry.getKey()/>

${library.artifactId}-${library.version} (${library.groupId}) ${library.url!""}
<#list library.licenses as license>
    ${license.name!""} ${license.url!""}
</#list>
</#list>
