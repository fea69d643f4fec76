/**
 * The action names of SQS, SNS and Lambda. One access key grants actions of all, and a request may identify its API
 * only by its action.
 */
@NullMarked
package dev.polyqueue.api.aws.action;

import org.jspecify.annotations.NullMarked;
