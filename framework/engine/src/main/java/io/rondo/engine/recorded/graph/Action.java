package io.rondo.engine.recorded.graph;

import io.rondo.api.Function2;
import io.rondo.api.Mapper;
import io.rondo.api.Reducer;
import io.rondo.engine.data.codec.DataType;
import java.util.Optional;
import java.util.function.Supplier;

/** What a step does. */
public sealed interface Action {
    /** Whether its records may come from other tasks, and thus as copies. */
    default boolean movesRecords() {
        return this instanceof Gather || this instanceof Join || this instanceof Broadcast;
    }

    /** How the records of one of its inputs travel, if it {@linkplain #movesRecords moves} them. */
    default ShuffleFormat formatOf(int input) {
        if (this instanceof Join join) {
            return input == join.leftInput() ? join.left() : join.right();
        }
        return this instanceof Gather gather ? gather.format() : ((Broadcast) this).format();
    }

    /** Whether it runs for its own sake, as a write, a check and a show do. */
    default boolean isEnd() {
        return this instanceof Write
                || (this instanceof Each each
                        && (each.form() instanceof Form.Check || each.form() instanceof Form.Print));
    }

    /** Who wrote a mapper or reducer, and what it does to keys. */
    enum Code {
        /** The engine's, around a function of the user; it emits the keys that it gets, in their order. */
        KEEPS_KEYS,
        /** The engine's, which emits other keys. */
        CHANGES_KEYS,
        /** The user's, which may emit anything, catch exceptions, and write to named outputs. */
        USER
    }

    /** Reads one of the plan's inputs. */
    record Read(int input) implements Action {}

    /** Maps one record after the other. */
    record Each(Supplier<Mapper<Object, Object, Object, Object>> mapper, Code code, Form form) implements Action {
        public Each(Supplier<Mapper<Object, Object, Object, Object>> mapper, Code code) {
            this(mapper, code, Form.OPAQUE);
        }
    }

    /** Passes on the records of all its inputs. */
    record Union() implements Action {}

    /**
     * Shuffles the records: partitions them, and sorts each partition by key.
     *
     * @param reducer empty if the records are passed on as they are, or its form has windows
     */
    record Gather(
            ShuffleFormat format,
            Optional<Supplier<Reducer<Object, Object, Object, Object>>> reducer,
            Code code,
            Form form)
            implements Action {
        public Gather(
                ShuffleFormat format, Optional<Supplier<Reducer<Object, Object, Object, Object>>> reducer, Code code) {
            this(format, reducer, code, Form.OPAQUE);
        }

        /** Whether it makes results of its groups: by a reducer, or by windows. */
        public boolean reduces() {
            return reducer.isPresent() || form instanceof Form.Windows;
        }

        /** Whether it leaves the records that it takes. */
        public boolean passesOn() {
            return !reduces() || form instanceof Form.InOrder;
        }
    }

    /**
     * Joins two inputs.
     *
     * @param result the user's function of two values, or of two Iterables in a cogroup
     * @param exchanged whether it takes the right side first
     */
    record Join(
            JoinType type,
            ShuffleFormat left,
            ShuffleFormat right,
            DataType leftType,
            DataType rightType,
            Function2<Object, Object, Object> result,
            boolean exchanged)
            implements Action {
        /** The same join with its sides exchanged. */
        public Join swapped() {
            return new Join(type.swapped(), right, left, rightType, leftType, result, !exchanged);
        }

        /** The position of its left side among the step's inputs. */
        public int leftInput() {
            return exchanged ? 1 : 0;
        }

        public int rightInput() {
            return 1 - leftInput();
        }

        /** Whether null keys meet: in a cogroup, whose keys make groups, and if the keys are Void, which all do. */
        public boolean matchesNull() {
            return type == JoinType.COGROUP || left.keys().fixedLength() == 0;
        }

        /** The user's function, taking the left side first. */
        public Function2<Object, Object, Object> function() {
            return exchanged ? (one, other) -> result.apply(other, one) : result;
        }
    }

    /** Makes the table of a lookup. */
    record Broadcast(ShuffleFormat format) implements Action {}

    /** Writes to one of the plan's outputs. */
    record Write(int output) implements Action {}
}
