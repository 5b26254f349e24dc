package io.rondo.kryo;

import com.esotericsoftware.kryo.ClassResolver;
import com.esotericsoftware.kryo.DefaultSerializer;
import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.KryoSerializable;
import com.esotericsoftware.kryo.Serializer;
import com.esotericsoftware.kryo.serializers.RecordSerializer;
import io.rondo.engine.data.codec.TransientFields;
import java.util.Set;

/** Replaces those of Kryo's default serializers that would change an object, whether or not its class is declared. */
final class ExactKryo extends Kryo {
    private final Set<Class<?>> declared;
    private final FieldSerializers fields;
    private final Encoding encoding;

    ExactKryo(ClassResolver classes, Set<Class<?>> declared, FieldSerializers fields, Encoding encoding) {
        super(classes, null);
        this.declared = declared;
        this.fields = fields;
        this.encoding = encoding;
        setDefaultSerializer(fields);
    }

    @Override
    @SuppressWarnings({"rawtypes", "unchecked"}) // as Kryo declares it
    public Serializer getDefaultSerializer(Class type) {
        if (type == Record.class) { // it has no objects of its own, and Kryo's serializer refuses it
            return newDefaultSerializer(type);
        }
        Serializer usual = super.getDefaultSerializer(type);
        if (usual instanceof CodecSerializer
                || KryoSerializable.class.isAssignableFrom(type)
                || type.isAnnotationPresent(DefaultSerializer.class)
                || type.isArray()
                || type.isInterface()) {
            return usual;
        } else if (usual instanceof RecordSerializer) {
            return new ComponentsSerializer<>(type, encoding);
        } else if (Subclass.isOfJdk(type)) {
            return JdkForms.of(type, usual, encoding);
        }
        Subclass subclass = Subclass.of(type);
        if (!subclass.isMistakenForBase()) {
            return usual;
        }
        var exact = new SubclassSerializer(subclass, usual, encoding, declared.contains(type));
        return new ExactForm<>(
                encoding,
                usual,
                fields.checking(exact, TransientFields.below(subclass.base(), type)),
                object -> exact.applies(this, object));
    }
}
