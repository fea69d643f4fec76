package dev.polyqueue.api.mns.xml;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Names the root element of the document that a record stands for. See {@link XmlBinder} for its other elements. */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface XmlRoot {

    /** The namespace of responses. Alibaba's Java client cannot read errors if it ends in a slash. */
    String NAMESPACE = "http://mns.aliyuncs.com/doc/v1";

    String value();

    /** The namespace in which the document is written. It is ignored when reading. */
    String namespace() default NAMESPACE;
}
