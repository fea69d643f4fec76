/** The controllers of Lambda's management API, with their requests, results and access checks (contract section 6). */
@NullMarked
package dev.polyqueue.api.aws.lambda.management;

import org.jspecify.annotations.NullMarked;
