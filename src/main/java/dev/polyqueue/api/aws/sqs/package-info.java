/**
 * Amazon SQS, API version 2012-11-05. Each action is a method of a controller in {@code queue}, {@code message},
 * {@code tag}, {@code permission} or {@code redrive}, beside its records and its service. {@code web} connects them to
 * Spring MVC and Spring Security. This package holds the settings, errors and validation that they share.
 *
 * <p>Section numbers in this package and its subpackages refer to {@code spec/sqs.md}.
 */
@NullMarked
package dev.polyqueue.api.aws.sqs;

import org.jspecify.annotations.NullMarked;
