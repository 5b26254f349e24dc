/** Serialises users' types with Kryo, if they are neither standard types nor records. The only user of Kryo. */
package io.rondo.kryo;
