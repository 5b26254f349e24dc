package io.rondo.dfs.hadoop;

import java.io.IOException;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.XAttrSetFlag;
import org.apache.hadoop.fs.permission.AclEntry;

/**
 * A file system without access control lists and extended attributes.
 *
 * <p>It refuses them with an IOException, as HDFS does when they are disabled. Hadoop's default, an
 * UnsupportedOperationException, makes the shell print a stack trace.
 */
abstract class FileSystemWithoutAcls extends FileSystem {
    /** Like HDFS when they are disabled. */
    private static IOException unsupported(String what) {
        return new IOException("There are no " + what + " in a rondo store.");
    }

    @Override
    public void modifyAclEntries(Path path, List<AclEntry> entries) throws IOException {
        throw unsupported("access control lists");
    }

    @Override
    public void removeAclEntries(Path path, List<AclEntry> entries) throws IOException {
        throw unsupported("access control lists");
    }

    @Override
    public void removeDefaultAcl(Path path) throws IOException {
        throw unsupported("access control lists");
    }

    @Override
    public void removeAcl(Path path) throws IOException {
        throw unsupported("access control lists");
    }

    @Override
    public void setAcl(Path path, List<AclEntry> entries) throws IOException {
        throw unsupported("access control lists");
    }

    @Override
    public void setXAttr(Path path, String name, byte[] value, EnumSet<XAttrSetFlag> flags) throws IOException {
        throw unsupported("extended attributes");
    }

    @Override
    public byte[] getXAttr(Path path, String name) throws IOException {
        throw unsupported("extended attributes");
    }

    @Override
    public Map<String, byte[]> getXAttrs(Path path) throws IOException {
        throw unsupported("extended attributes");
    }

    @Override
    public void removeXAttr(Path path, String name) throws IOException {
        throw unsupported("extended attributes");
    }
}
