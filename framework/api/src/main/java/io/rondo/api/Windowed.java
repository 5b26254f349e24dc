package io.rondo.api;

/** The results of several windows for one value; see {@link Grouped#window(java.util.List, Function2)}. */
@DoNotImplement
public interface Windowed {
    /**
     * The result of one of the windows.
     *
     * @throws IllegalArgumentException if the step was not given this window
     */
    <A> A get(Window<?, A> window);
}
