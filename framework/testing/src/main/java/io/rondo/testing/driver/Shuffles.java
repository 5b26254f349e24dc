package io.rondo.testing.driver;

import io.rondo.api.Combiner;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.codec.Codecs;
import io.rondo.engine.data.codec.DataType;
import io.rondo.engine.data.shuffle.ShuffleShape;
import io.rondo.engine.executed.local.LocalShuffle;
import java.util.List;
import java.util.Optional;

/** Creates the shuffle of a plan with these types and one reducer. */
final class Shuffles {
    private Shuffles() {}

    static <K, V> LocalShuffle<K, V> of(
            DataType keyType, DataType valueType, List<String> groupComponents, Optional<Combiner<V>> fold) {
        Codec<K> keys = Codecs.shuffleKey(keyType);
        return new LocalShuffle<>(new ShuffleShape<>(
                groupComponents.isEmpty() ? keys : Codecs.grouped(keys, groupComponents),
                Codecs.value(valueType),
                fold,
                Optional.empty(),
                List.of(),
                1));
    }
}
