package io.rondo.dfs.namespace;

import io.rondo.base.rpc.Principal;
import io.rondo.base.security.Authenticator;
import io.rondo.base.text.Json;
import io.rondo.base.time.Clock;
import io.rondo.dfs.protocol.ChunkToken;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Signs and verifies chunk tokens with HMAC-SHA-256. A namespace leader makes a random key each hour and stores it
 * nowhere. A storage node asks the leader for keys when it sees a token of an unknown one. If that leader is gone, the
 * token is refused, and its holder gets a new one. Thread-safe.
 *
 * <p>Tokens are not signatures, since one listing can need 2,000. Each covers a writer id, which the leader knows for a
 * job's output without reading its manifest.
 */
public final class ChunkTokenKeys {
    private static final Duration KEY_LIFETIME = Duration.ofHours(1);
    private static final int KEY_BYTES = 32;

    private final Clock clock;
    private final Map<Long, ChunkToken.Key> keys = new ConcurrentHashMap<>();
    private ChunkToken.Key signing;

    public ChunkTokenKeys(Clock clock) {
        this.clock = clock;
    }

    public ChunkToken sign(Principal holder, String writerId, boolean write) {
        long expiry = clock.millis() + ChunkToken.LIFETIME.toMillis();
        ChunkToken.Key key = keyUntil(expiry);
        return new ChunkToken(writerId, write, expiry, key.id(), signature(key, holder, writerId, write, expiry));
    }

    private synchronized ChunkToken.Key keyUntil(long expiry) {
        if (signing == null || signing.expiry() < expiry || !knows(signing.id())) {
            SecureRandom random = new SecureRandom();
            byte[] secret = new byte[KEY_BYTES];
            random.nextBytes(secret);
            signing = new ChunkToken.Key(random.nextLong(), secret, expiry + KEY_LIFETIME.toMillis());
            learn(List.of(signing));
        }
        return signing;
    }

    public List<ChunkToken.Key> all() {
        return List.copyOf(keys.values());
    }

    public boolean knows(long key) {
        return keys.containsKey(key);
    }

    public void learn(List<ChunkToken.Key> others) {
        others.forEach(key -> keys.put(key.id(), key));
        keys.values().removeIf(key -> key.expiry() < clock.millis());
    }

    /** Whether the token was made for this holder, writer id and access, and has not expired. */
    public boolean allows(ChunkToken token, Principal holder, String writerId, boolean write) {
        ChunkToken.Key key = keys.get(token.key());
        return key != null
                && clock.millis() <= Math.min(token.expiry(), key.expiry())
                && MessageDigest.isEqual(signature(key, holder, writerId, write, token.expiry()), token.signature());
    }

    private static byte[] signature(ChunkToken.Key key, Principal holder, String writerId, boolean write, long expiry) {
        return Authenticator.hmac(
                key.secret(),
                "chunks",
                Json.of(List.of(holder.role(), holder.name(), holder.job(), writerId, write, expiry)));
    }
}
