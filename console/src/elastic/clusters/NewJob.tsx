import NewElastic from "./NewElastic";

/** Creates a job. */
export default function NewJob({ onClose }: { onClose(): void }) {
  return <NewElastic noun="job" onClose={onClose} />;
}
