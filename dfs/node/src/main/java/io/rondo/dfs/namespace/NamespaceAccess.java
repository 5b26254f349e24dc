package io.rondo.dfs.namespace;

import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.Caller;
import io.rondo.base.rpc.PeerRole;
import io.rondo.base.rpc.Principal;
import io.rondo.base.security.AccessControl;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.dfs.protocol.ChunkToken;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import io.rondo.dfs.protocol.UserIdentity;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Decides in whose name a caller's request goes to the core, which checks that user's permissions. Adds chunk tokens to
 * the reply, and writes the audit log.
 */
final class NamespaceAccess {
    /** Requests that not even an administrator may send. */
    private static final Map<Class<?>, PeerRole> ONLY_FROM = Map.of(
            NamespaceRequest.NodeReport.class,
            PeerRole.STORAGE,
            NamespaceRequest.FenceIdleWriters.class,
            PeerRole.STORAGE,
            NamespaceRequest.DeleteOrphans.class,
            PeerRole.STORAGE,
            NamespaceRequest.GetTokenKeys.class,
            PeerRole.STORAGE,
            NamespaceRequest.Reserve.class,
            PeerRole.MASTER,
            NamespaceRequest.Prepare.class,
            PeerRole.MASTER,
            NamespaceRequest.Publish.class,
            PeerRole.MASTER,
            NamespaceRequest.Finish.class,
            PeerRole.MASTER);

    private static final Set<Class<?>> OF_WEB = Set.of(
            NamespaceRequest.GetTable.class,
            NamespaceRequest.DescribeRing.class,
            NamespaceRequest.Stat.class,
            NamespaceRequest.ListDirectory.class,
            NamespaceRequest.Open.class,
            NamespaceRequest.OpenInode.class,
            NamespaceRequest.Summarize.class);

    /** The components of requests that the audit log names. */
    private static final Set<String> TARGETS =
            Set.of("path", "from", "to", "target", "sources", "inode", "node", "writerId", "transaction", "outputs");

    private final AccessControl control;
    private final ChunkTokenKeys keys;

    NamespaceAccess(AccessControl control, ChunkTokenKeys keys) {
        this.control = control;
        this.keys = keys;
    }

    /** Does not block. */
    CompletionStage<NamespaceReply> serve(
            NamespaceRequest sent, Caller caller, Function<NamespaceRequest, CompletionStage<NamespaceReply>> core) {
        if (!caller.certified()) {
            return core.apply(believed(sent, caller));
        }
        if (!(sent instanceof NamespaceRequest.AsUser as)
                || as.request() == null
                || as.user() == null
                || as.user().user() == null) {
            throw noUser();
        }
        NamespaceRequest request = as.request();
        String action = request.getClass().getSimpleName();
        if (!maySend(caller.role(), request)) {
            RondoException refusal = caller.forbidden(action);
            control.audit().record(caller, action, targets(request), refusal);
            throw refusal;
        }
        if (request instanceof NamespaceRequest.GetTokenKeys) {
            return core.apply(request).thenApply(confirmed -> new NamespaceReply.TokenKeys(keys.all()));
        }
        boolean forSubmitter =
                request instanceof NamespaceRequest.Reserve || request instanceof NamespaceRequest.Publish;
        boolean forPerson = forSubmitter || caller.role().actsForPeople();
        if (!forPerson || request instanceof NamespaceRequest.GetTable) { // all may know the table

            return core.apply(request);
        }
        Caller actor = actor(caller, as);
        return control.audit()
                .around(
                        actor,
                        action,
                        targets(request),
                        () -> control.groups().of(actor.name()).thenCompose(groups -> {
                            NamespaceRequest.AsUser proven =
                                    new NamespaceRequest.AsUser(new UserIdentity(actor.name(), groups), request);
                            return core.apply(
                                            actor.job().isEmpty()
                                                    ? proven
                                                    : new NamespaceRequest.AsJob(actor.job(), proven))
                                    .thenApply(reply -> withTokens(reply, proven, caller.principal()));
                        }));
    }

    /** Without certificates a client acts as the user that it names, and all other roles as the superuser. */
    private static NamespaceRequest believed(NamespaceRequest request, Caller caller) {
        if (request instanceof NamespaceRequest.AsUser as) {
            return caller.role() == PeerRole.CLIENT ? as : as.request();
        }
        if (caller.role() == PeerRole.CLIENT) {
            throw noUser();
        }
        return request;
    }

    private static RondoException noUser() {
        return RondoException.user("no-user", "A client's request must name its user.");
    }

    private static boolean maySend(PeerRole role, NamespaceRequest request) {
        if (request instanceof NamespaceRequest.AsUser || request instanceof NamespaceRequest.AsJob) {
            return false;
        }
        return switch (role) {
            case WORKER -> request instanceof NamespaceRequest.GetTable;
            case WEB -> OF_WEB.contains(request.getClass());
            case CLIENT, TASK, STORAGE, MASTER -> ONLY_FROM.getOrDefault(request.getClass(), role) == role;
        };
    }

    /** The web server acts for the person that it names, and a master for a job's submitter. */
    private static Caller actor(Caller caller, NamespaceRequest.AsUser as) {
        if (as.request() instanceof NamespaceRequest.Reserve reserve) {
            return caller.actingFor(reserve.owner(), reserve.transaction());
        }
        if (as.request() instanceof NamespaceRequest.Publish publish) {
            return caller.actingFor(publish.owner(), publish.transaction());
        }
        return caller.role() == PeerRole.WEB ? caller.actingFor(as.user().user(), "") : caller;
    }

    private NamespaceReply withTokens(NamespaceReply reply, NamespaceRequest.AsUser as, Principal holder) {
        List<ChunkToken> tokens = new ArrayList<>();
        readableChunks(reply, as.user())
                .map(chunk -> chunk.id().writerId())
                .distinct()
                .forEach(writerId -> tokens.add(keys.sign(holder, writerId, false)));
        if (as.request() instanceof NamespaceRequest.GetWriteToken ask) {
            tokens.add(keys.sign(holder, ask.writerId(), true));
        }
        return tokens.isEmpty() ? reply : new NamespaceReply.WithTokens(reply, tokens);
    }

    private static Stream<ChunkRef> readableChunks(NamespaceReply reply, UserIdentity user) {
        if (reply instanceof NamespaceReply.Listing listing) {
            return listing.entries().stream().flatMap(file -> readableChunks(file, user));
        }
        if (reply instanceof NamespaceReply.Sealed sealed) {
            return sealed.manifest().stream(); // its files have the same writer id
        }
        return reply instanceof NamespaceReply.File file && user.mayRead(file.status())
                ? file.chunks().stream()
                : Stream.of();
    }

    private static List<String> targets(NamespaceRequest request) {
        List<String> targets = new ArrayList<>();
        for (RecordComponent part : request.getClass().getRecordComponents()) {
            if (TARGETS.contains(part.getName()) && part.getType() != int.class) {
                try {
                    Object value = part.getAccessor().invoke(request);
                    for (Object one : value instanceof List<?> list ? list : Collections.singletonList(value)) {
                        targets.add(
                                one instanceof NamespaceRequest.Target output
                                        ? output.path()
                                        : (one instanceof Long ? "inode " : "") + one);
                    }
                } catch (ReflectiveOperationException e) {
                    throw new LinkageError("requests are public records", e);
                }
            }
        }
        return targets;
    }
}
