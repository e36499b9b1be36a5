import { Component, type PropsWithChildren, type ReactNode } from 'react'

/** Ink's own boundary would lay out the source lines around the error, which in a bundle are far too long. */
export class ErrorBoundary extends Component<PropsWithChildren<{ readonly onError: (error: unknown) => void }>> {
  override state = { hasFailed: false }

  static getDerivedStateFromError(): { hasFailed: boolean } {
    return { hasFailed: true }
  }

  override componentDidCatch(error: unknown): void {
    // `onError` may unmount the tree, which has to wait until React has finished this commit.
    queueMicrotask(() => this.props.onError(error))
  }

  override render(): ReactNode {
    return this.state.hasFailed ? null : this.props.children
  }
}
