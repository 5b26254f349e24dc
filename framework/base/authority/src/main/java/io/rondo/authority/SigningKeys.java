package io.rondo.authority;

import io.rondo.base.security.CertifiedKey;
import io.rondo.base.security.Pem;
import io.rondo.base.security.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.util.List;

/** The key of one authority, and that of its successor or predecessor while one replaces the other. */
final class SigningKeys {
    private final String purpose;
    private final Path current;
    private final Path next;
    private final Path previous;

    SigningKeys(Path directory, String purpose) {
        this.purpose = purpose;
        this.current = directory.resolve(purpose + ".key");
        this.next = directory.resolve(purpose + "-next.key");
        this.previous = directory.resolve(purpose + "-previous.key");
    }

    void create() throws GeneralSecurityException, IOException {
        PrivateFiles.write(current, CertificateIssuer.newAuthority(purpose).pem());
    }

    CertificateIssuer issuer() throws GeneralSecurityException, IOException {
        return new CertificateIssuer(CertifiedKey.parse(PrivateFiles.read(current)));
    }

    /** The certificates that bundles trust, as PEM. */
    String trusted() throws GeneralSecurityException, IOException {
        StringBuilder text = new StringBuilder();
        for (Path key : List.of(current, next, previous)) {
            if (Files.exists(key)) {
                text.append(Pem.of(Pem.certificates(PrivateFiles.read(key))));
            }
        }
        return text.toString();
    }

    /** Takes the next step of a replacement. */
    ReplacementStep advance() throws GeneralSecurityException, IOException {
        if (Files.exists(next)) {
            PrivateFiles.write(previous, PrivateFiles.read(current));
            Files.move(next, current, StandardCopyOption.ATOMIC_MOVE);
            return ReplacementStep.NEW_ISSUES;
        }
        if (Files.deleteIfExists(previous)) {
            return ReplacementStep.OLD_DISTRUSTED;
        }
        PrivateFiles.write(next, CertificateIssuer.newAuthority(purpose).pem());
        return ReplacementStep.NEW_TRUSTED;
    }
}
