import { cx } from "~/platform/util/cx";
import { Button, type ButtonProps } from "./Button";
import styles from "./IconButton.module.css";
import { Tooltip } from "./Tooltip";

/** An icon-only button; `name` is its accessible name and its tooltip. */
export function IconButton(props: ButtonProps & { name: string }) {
  const { name, className, look = "quiet", ...rest } = props;
  const button = (
    <Button {...rest} look={look} aria-label={name} className={cx(styles["icon"], className)} />
  );
  return props.reason === undefined ? <Tooltip text={name}>{button}</Tooltip> : button;
}
