/**
 * Matches JSON documents against the patterns of SNS's filter policies and Lambda's filter criteria. AWS's Event Ruler
 * library validates each key's conditions and matches single values. It never sees a whole document, because its
 * running time grows with the product of the array lengths.
 */
@NullMarked
package dev.polyqueue.api.aws.filter;

import org.jspecify.annotations.NullMarked;
