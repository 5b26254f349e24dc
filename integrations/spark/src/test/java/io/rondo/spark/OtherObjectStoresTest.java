package io.rondo.spark;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.rondo.base.error.RondoException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class OtherObjectStoresTest {
    @Test
    void anOutputThatCannotAppearWholeIsRefused() {
        for (String place : List.of("gs://lake/out", "abfs://lake/out", "abfss://lake/out")) {
            assertEquals(
                    "output-unusable",
                    assertThrows(RondoException.class, () -> SparkEngine.requireRenaming(place))
                            .code());
        }
        List.of("hdfs:/gs:/out", "file:/out", "s3://lake/out").forEach(SparkEngine::requireRenaming);
    }
}
