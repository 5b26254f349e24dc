package io.rondo.base.security;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Authenticates callers on loopback, without TLS. Each call carries a pass, {@code ROLE.TIME.SENDER.NUMBER.HMAC}. The
 * HMAC-SHA-256 covers purpose, role, time, sender and number, and uses the role's secret. The sender is a random id
 * of the caller's authenticator, which numbers its passes. A pass is valid once, and for five minutes. A pass that
 * cannot be checked is refused.
 */
public final class Authenticator {
    private static final long WINDOW_MILLIS = 5 * 60_000;
    private static final int MAX_SENDERS = 20_000;
    private static final int PARTS = 5;
    private static final String UNSIGNED = ".0.0.0.0";

    /** Cached, as finding the algorithm takes longer than using it. */
    private static final ThreadLocal<Mac> MAC = ThreadLocal.withInitial(() -> {
        try {
            return Mac.getInstance("HmacSHA256");
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has HmacSHA256", e);
        }
    });

    private final Secrets secrets;
    private final String ownRole;
    private final String sender = Long.toHexString(new SecureRandom().nextLong());
    private final AtomicLong numbers = new AtomicLong();
    private final Map<String, ReplayWindow> senders = new ConcurrentHashMap<>();

    /** @param ownRole the role of this process */
    public Authenticator(Secrets secrets, String ownRole) {
        this.secrets = secrets;
        this.ownRole = secrets.nameFor(ownRole.toLowerCase(Locale.ROOT));
    }

    /** Creates a pass for one call. It is valid only for this {@code purpose}, such as the method's name. */
    public String pass(String purpose) {
        if (secrets.isEmpty()) {
            return ownRole + UNSIGNED;
        }
        byte[] secret = secrets.of(ownRole);
        if (secret == null) {
            throw RondoException.user("bad-secrets", "This process has no secret of the role " + ownRole + ".");
        }
        String head = ownRole + "." + System.currentTimeMillis() + "." + sender + "." + numbers.getAndIncrement();
        return head + "." + hex(secret, purpose, head);
    }

    /** Whether a pass comes from a caller without any secret. */
    public static boolean isUnsigned(String pass) {
        return pass != null && pass.endsWith(UNSIGNED);
    }

    /** The role that a pass proves, and the job if the role is task. */
    public record Proof(String role, String job) {
        static Proof of(String name) {
            return name.startsWith(Secrets.TASK_PREFIX)
                    ? new Proof("task", name.substring(Secrets.TASK_PREFIX.length()))
                    : new Proof(name, "");
        }
    }

    /** Checks a pass. Throws USER {@code not-authenticated} if it is not valid. */
    public Proof check(String purpose, String pass) {
        String[] parts = pass == null ? new String[0] : pass.split("\\.");
        if (parts.length != PARTS) {
            throw refused("it sent no pass");
        }
        byte[] secret = secrets.of(parts[0]);
        String head = parts[0] + "." + parts[1] + "." + parts[2] + "." + parts[3];
        if (secret == null || !MessageDigest.isEqual(bytes(hex(secret, purpose, head)), bytes(parts[4]))) {
            throw refused(
                    "it lacks this cluster's secret. Run it as the user who started the cluster, or name a copy of"
                            + " that user's secrets in rondo.secrets: see docs/operate/security.md#on-one-machine");
        }
        long time = Long.parseLong(parts[1]); // parts[1] and parts[3] are numbers, as they are signed
        long now = System.currentTimeMillis();
        if (Math.abs(now - time) > WINDOW_MILLIS) {
            throw refused("its pass is too old, or the clocks differ by minutes");
        }
        useOnce(parts[0] + "." + parts[2], Long.parseLong(parts[3]), now);
        return Proof.of(parts[0]);
    }

    private void useOnce(String from, long number, long now) {
        ReplayWindow window = senders.get(from);
        if (window == null) {
            window = addSender(from, now);
        }
        if (!window.use(number, now)) {
            throw refused("its pass was used before");
        }
    }

    /**
     * Senders are forgotten when all their passes have expired. That takes twice as long if the sender's clock is
     * ahead.
     */
    private synchronized ReplayWindow addSender(String from, long now) {
        if (senders.size() >= MAX_SENDERS) {
            senders.values().removeIf(window -> window.lastMillis() < now - 2 * WINDOW_MILLIS);
        }
        if (senders.size() >= MAX_SENDERS) {
            throw refused("there are too many callers");
        }
        return senders.computeIfAbsent(from, key -> new ReplayWindow());
    }

    private static RondoException refused(String why) {
        return RondoException.user(ErrorCode.NOT_AUTHENTICATED, "The caller is refused: " + why + ".");
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static String hex(byte[] secret, String purpose, String head) {
        return HexFormat.of().formatHex(hmac(secret, purpose, head));
    }

    /** The HMAC-SHA-256 of two texts. */
    public static byte[] hmac(byte[] secret, String purpose, String head) {
        try {
            Mac mac = MAC.get();
            mac.init(new SecretKeySpec(secret, "HmacSHA256"));
            mac.update(bytes(purpose));
            mac.update((byte) 0);
            return mac.doFinal(bytes(head));
        } catch (InvalidKeyException e) {
            throw new IllegalStateException("any bytes are a key", e);
        }
    }
}
