"use client";
import { Component, type ReactNode } from "react";
import { PartFailure } from "./part-failure";

interface Props {
  /** A part that has crashed is rendered again when this value changes. */
  readonly input?: unknown;
  /** More buttons for the notice. */
  readonly actions?: ReactNode;
  readonly children: ReactNode;
}

interface State {
  readonly input?: unknown;
  readonly thrown?: string | undefined;
}

/** Shows an exception of its children in their place, so that the rest of the page keeps working. */
export class Boundary extends Component<Props, State> {
  override state: State = {};

  static getDerivedStateFromError(error: unknown): State {
    return { thrown: String(error) || "Error" };
  }

  static getDerivedStateFromProps({ input }: Props, state: State): State | null {
    return Object.is(input, state.input) ? null : { input, thrown: undefined };
  }

  override render(): ReactNode {
    const { thrown } = this.state;
    if (!thrown) return this.props.children;
    return (
      <PartFailure thrown={thrown} retry={() => this.setState({ thrown: undefined })}>
        {this.props.actions}
      </PartFailure>
    );
  }
}
