package io.rondo.engine.planned.analysis;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.rondo.api.Args;
import io.rondo.api.IllegalPlan;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class NamedParametersTest {
    record Limits(Args args) {
        int max() {
            return args.named("max", int.class, 9);
        }
    }

    static final class Constants {
        Supplier<Object> run(Args args) {
            boolean fast = args.get(0).equals("--fast");
            return () -> List.of(
                    fast,
                    args.named("min", int.class, 1),
                    new Limits(args).max(),
                    args.positional().words());
        }
    }

    static final class Computed {
        int run(Args args, int round) {
            return args.named("min", int.class, 1) + args.named("weight-" + round, int.class, 1);
        }
    }

    static final class PassingOn {
        Object run(Args args) {
            return List.of(args.named("min", int.class, 1), args.words());
        }
    }

    @Test
    void aNameThatNoCodeAsksForIsRefused() {
        NamedParameters.refuseUnknown(Constants.class, List.of("--fast", "in", "--min=3", "--max=4"));
        assertEquals(
                "The workflow Constants has no parameter --mni. It takes --max, --min.",
                assertThrows(
                                IllegalPlan.class,
                                () -> NamedParameters.refuseUnknown(Constants.class, List.of("--mni=3")))
                        .getMessage());
    }

    @Test
    void nothingIsRefusedUnlessAllNamesAreKnown() {
        for (Class<?> workflow : List.of(Computed.class, PassingOn.class)) {
            assertDoesNotThrow(() -> NamedParameters.refuseUnknown(workflow, List.of("--weight-1=3")));
        }
    }
}
