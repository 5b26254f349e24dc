package io.rondo.engine.planned.analysis.code;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.engine.data.bytecode.ClassFile;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.analysis.Analyzer;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.Frame;
import org.objectweb.asm.tree.analysis.SourceInterpreter;
import org.objectweb.asm.tree.analysis.SourceValue;

/** ASM's analyser is the oracle, on code with loops, switches, handlers and values of both sizes. */
class WalkerTest {
    @ParameterizedTest
    @ValueSource(
            classes = {ClassReader.class, ClassWriter.class, Analyzer.class, Frame.class, ClassFile.class, Walker.class
            })
    void eachOperandComesFromTheInstructionsThatAsmFinds(Class<?> type) throws AnalyzerException {
        for (MethodNode code : ClassFile.of(type).orElseThrow().methods()) {
            Frame<SourceValue>[] frames = new Analyzer<>(new SourceInterpreter(Opcodes.ASM9) {
                        @Override
                        public SourceValue copyOperation(AbstractInsnNode instruction, SourceValue value) {
                            return value;
                        }
                    })
                    .analyze(Type.getInternalName(type), code);
            ValueUses uses = new ValueUses(new Callee(type, code), true);
            for (int at = 0; at < frames.length; at++) {
                if (code.instructions.get(at) instanceof MethodInsnNode call) {
                    int count = Type.getArgumentCount(call.desc) + (call.getOpcode() == Opcodes.INVOKESTATIC ? 0 : 1);
                    for (int i = 0; i < count; i++) {
                        Set<AbstractInsnNode> found = new HashSet<>(uses.operand(call, i));
                        found.removeIf(LabelNode.class::isInstance); // parameters
                        assertEquals(
                                frames[at].getStack(frames[at].getStackSize() - count + i).insns, found, code.name);
                    }
                }
            }
        }
    }
}
