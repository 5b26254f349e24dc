/** Random programs on random tables, which must give the same in batches as record by record. */
package io.rondo.tests.tables;
