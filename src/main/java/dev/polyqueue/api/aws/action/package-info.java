/**
 * The action names of SQS and SNS. One access key grants actions of both, and a request may identify its API only by
 * its action.
 */
@NullMarked
package dev.polyqueue.api.aws.action;

import org.jspecify.annotations.NullMarked;
