package dev.polyqueue.api.aws.protocol;

import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.util.ReflectionUtils;

/** The members of a request or a result. Each record is inspected only once. */
record Structure(List<Member> members, Constructor<?> constructor) {

    private static final ClassValue<Structure> OF_RECORD = new ClassValue<>() {
        @Override
        protected Structure computeValue(Class<?> record) {
            RecordComponent[] components = record.getRecordComponents();
            return new Structure(
                    IntStream.range(0, components.length)
                            .mapToObj(i -> Member.of(i, components[i]))
                            .toList(),
                    BeanUtils.getResolvableConstructor(record));
        }
    };

    Structure {
        ReflectionUtils.makeAccessible(constructor);
    }

    static Structure of(Class<?> record) {
        return OF_RECORD.get(record);
    }

    /** @param values in the order of the members */
    Object create(List<@Nullable Object> values) {
        try {
            return constructor.newInstance(values.toArray());
        } catch (ReflectiveOperationException bug) {
            throw new IllegalStateException(bug);
        }
    }
}
