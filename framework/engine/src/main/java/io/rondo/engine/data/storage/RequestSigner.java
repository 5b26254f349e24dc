package io.rondo.engine.data.storage;

import java.net.URI;
import java.util.Map;

/** Signs requests to one of Amazon's services, by Signature Version 4. Thread-safe. */
public interface RequestSigner {
    /** The headers to add to the request. */
    Map<String, String> headers(String method, URI uri, byte[] body);
}
