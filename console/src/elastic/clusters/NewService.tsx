import NewElastic from "./NewElastic";

/** Creates a service. */
export default function NewService({ onClose }: { onClose(): void }) {
  return <NewElastic noun="service" onClose={onClose} />;
}
