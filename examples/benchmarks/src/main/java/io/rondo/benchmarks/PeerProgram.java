package io.rondo.benchmarks;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/** The other systems that take part if their program is on the PATH. */
enum PeerProgram {
    DUCKDB("DuckDB", "duckdb", "conda-forge has it as duckdb-cli"),
    CLICKHOUSE("ClickHouse", "clickhouse", "its makers distribute it as a single program"),
    MINIO("MinIO", "minio", "conda-forge has it as minio-server");

    /** Work cannot be done without a program. */
    static final class Missing extends RuntimeException {
        private static final long serialVersionUID = 1;

        Missing(String message) {
            super(message);
        }
    }

    final String system;
    final String program;
    private final String source;

    PeerProgram(String system, String program, String source) {
        this.system = system;
        this.program = program;
        this.source = source;
    }

    /** Returns whether it is installed, and says how to get it otherwise. */
    boolean takesPart() {
        boolean found = isInstalled();
        if (!found) {
            System.err.println(system + " is left out, since " + absence());
        }
        return found;
    }

    void require(String purpose) {
        if (!isInstalled()) {
            throw new Missing(system + " " + purpose + ", and " + absence());
        }
    }

    private String absence() {
        return program + " is not on the PATH; " + source + ".";
    }

    private boolean isInstalled() {
        return Arrays.stream(System.getenv("PATH").split(":"))
                .anyMatch(path -> Files.isExecutable(Path.of(path, program)));
    }
}
