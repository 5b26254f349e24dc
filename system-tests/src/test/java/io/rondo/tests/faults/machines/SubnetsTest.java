package io.rondo.tests.faults.machines;

import static org.junit.jupiter.api.Assertions.assertNotEquals;

import org.junit.jupiter.api.Test;

class SubnetsTest {
    @Test
    void processesThatAskForTheSameSubnetGetDifferentOnes() {
        assertNotEquals(Subnets.reserve(511), Subnets.reserve(511 + 512));
    }
}
