import { Component } from './preact.module.js';
import { reveal, tags } from './elements.js';

const { button, form, p } = tags;

/** @typedef {{ running?: boolean, failure?: string }} FormState */

/**
 * Fields that are sent together. Shows what the server says if it refuses them.
 *
 * - `submit`: gets the values by the names of the fields, and returns a promise
 * - `action`: what the button says
 * - `cancel`: called to close the form, if it can be closed. Otherwise, it is empty again after it was sent
 *
 * @extends {Component<{ submit: (values: any) => Promise<unknown>, action: string, cancel?: () => void, kind?: string,
 *   children?: import('./preact.module.js').ComponentChildren }, FormState>}
 */
export class Form extends Component {
  /** @type {FormState} */
  state = {};

  componentWillUnmount() {
    this.isClosed = true;
  }

  send = async (event) => {
    event.preventDefault();
    const sent = event.currentTarget;
    this.setState({ running: true, failure: undefined });
    try {
      await this.props.submit(Object.fromEntries(new FormData(sent)));
      this.props.cancel || sent.reset();
    } catch (failure) {
      this.setState({ failure: failure.message });
    }
    this.isClosed || this.setState({ running: false });
  };

  render() {
    const { children, action, cancel, kind = '', ...attributes } = this.props;
    const { running, failure } = this.state;
    return form(
      { ...attributes, class: kind, onSubmit: this.send },
      children,
      p(
        { class: 'actions' },
        cancel && button({ type: 'button', onClick: cancel }, 'Cancel'),
        button({ type: 'submit', class: cancel ? 'main' : '', disabled: running }, action),
      ),
      failure && p({ class: 'alarm refusal', role: 'alert', ref: reveal }, failure),
    );
  }
}
