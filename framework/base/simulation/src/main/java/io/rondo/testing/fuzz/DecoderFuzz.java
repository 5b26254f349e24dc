package io.rondo.testing.fuzz;

import com.sun.management.ThreadMXBean;
import io.rondo.testing.Rounds;
import java.lang.management.ManagementFactory;
import java.util.HexFormat;
import java.util.List;

/**
 * Tests a decoder with mutated valid inputs. Each must be decoded or refused with an exception that the decoder
 * declares, and may take only a limited multiple of its length in memory. {@code -Drondo.mutants=N} sets the number of
 * inputs, {@code -Drondo.seed=N} the seed.
 */
public final class DecoderFuzz {
    private static final int COUNT = Integer.getInteger("rondo.mutants", Rounds.of(1_500, 5_000));
    private static final long SEED = Long.getLong("rondo.seed", System.nanoTime());
    /** Largest ratio of allocated memory to input length; lists of small records are the worst case. */
    private static final long MAX_FOR_A_BYTE = 400;

    private static final long MAX_AT_ALL = 1 << 20;

    private DecoderFuzz() {}

    /** The code under test. */
    public interface Decoder {
        void decode(byte[] bytes) throws Exception;
    }

    /**
     * @param good valid inputs, which must be decoded
     * @param refusals the exceptions allowed for a wrong input
     */
    public static void run(String name, List<byte[]> good, Decoder decoder, List<Class<? extends Exception>> refusals)
            throws Exception {
        for (byte[] input : good) {
            decoder.decode(input.clone());
        }
        ThreadMXBean memory = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long thread = Thread.currentThread().getId();
        MutatedInputs mutants = new MutatedInputs(SEED, good);
        int decoded = 0;
        for (int i = 0; i < COUNT; i++) {
            byte[] mutant = mutants.next();
            String shown = name + ", mutant " + i + " of seed " + SEED;
            long before = memory.getThreadAllocatedBytes(thread);
            try {
                decoder.decode(mutant);
                decoded++;
            } catch (Exception | StackOverflowError | OutOfMemoryError e) {
                if (refusals.stream().noneMatch(refusal -> refusal.isInstance(e))) {
                    throw new AssertionError(
                            shown + ": " + e + " for " + HexFormat.of().formatHex(mutant), e);
                }
            }
            long taken = memory.getThreadAllocatedBytes(thread) - before;
            if (taken > MAX_AT_ALL + MAX_FOR_A_BYTE * mutant.length) {
                throw new AssertionError(shown + ": " + taken + " bytes of memory for " + mutant.length);
            }
        }
        System.out.println(name + ": " + COUNT + " mutants, " + decoded + " decoded, the others refused");
    }
}
