import io.rondo.base.fault.FaultHook;
import io.rondo.base.fault.FaultPoint;

/** Stops each thread that reaches the fault point in the property {@code stall}, and prints "stalled". */
public final class Stall implements FaultHook {
    /** As an agent, the jar gets onto the class path of a command in {@code bin}. */
    public static void premain(String arguments) {}

    @Override
    public void reached(FaultPoint point) {
        if (point.name().equals(System.getProperty("stall"))) {
            System.err.println("stalled");
            try {
                Thread.sleep(Long.MAX_VALUE);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("stopped at " + point, e);
            }
        }
    }
}
