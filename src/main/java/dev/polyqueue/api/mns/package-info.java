/**
 * The API of Alibaba Cloud MNS (now Simple Message Queue): XML over HTTP, version 2015-06-06.
 *
 * <p>Every operation is a method of a controller in {@code queue}, {@code message}, {@code topic}, {@code subscription}
 * or {@code account}, beside its records and its service. {@code web} connects them to Spring MVC and Spring Security,
 * {@code xml} binds documents to records, {@code error} defines all errors, and {@code push} delivers published
 * messages. {@code json} has the message operations in a second wire format, and {@code management} is a second API
 * for the same resources.
 *
 * <p>This package holds the code that they share.
 *
 * <p>Section numbers in this package and its subpackages refer to {@code spec/mns.md}, except in {@code json}
 * and {@code management}, which have their own contracts.
 */
@NullMarked
package dev.polyqueue.api.mns;

import org.jspecify.annotations.NullMarked;
