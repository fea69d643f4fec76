/**
 * Converts CloudFormation and SAM templates to queue files, whose readers then check and create what they declare.
 * Start at {@link dev.polyqueue.api.aws.cloudformation.CloudFormationConverter}.
 *
 * @see <a href="https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/introduction.html">The
 *     CloudFormation template reference</a>
 */
@NullMarked
package dev.polyqueue.api.aws.cloudformation;

import org.jspecify.annotations.NullMarked;
