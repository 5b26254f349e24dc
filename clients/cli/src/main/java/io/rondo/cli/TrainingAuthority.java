package io.rondo.cli;

import io.rondo.authority.Authority;
import io.rondo.authority.Holder;
import io.rondo.base.rpc.PeerRole;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Set;

/**
 * Makes the certificates of a {@link TrainingRun}, in a JVM of its own. With the authority's classes in its archive,
 * each JVM would check the signatures of Bouncy Castle's jars before it starts, which takes longer than a small job.
 */
final class TrainingAuthority {
    private TrainingAuthority() {}

    /** @param args the authority's directory, the host, and where its bundle goes */
    public static void main(String[] args) throws GeneralSecurityException, IOException {
        Authority.create(Path.of(args[0]));
        try (Authority authority = Authority.open(Path.of(args[0]))) {
            Holder host = Holder.host(List.of(args[1]), Set.of(PeerRole.MASTER), false);
            Files.move(authority.renew(host, Authority.DEFAULT_LIFETIME), Path.of(args[2]));
        }
    }
}
