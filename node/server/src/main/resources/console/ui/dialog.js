/** @file A modal form with a confirm and a cancel button. */
import { h } from "./dom.js";
import { errorText } from "./format.js";
import { button } from "./parts.js";
/** @import { Child } from "./dom.js" */

/**
 * @typedef {object} Prompt
 * @property {string} title
 * @property {Child[]} content
 * @property {string} confirm the label of the confirm button
 * @property {boolean} [danger]
 * @property {string} [error] shown from the start
 */

/**
 * If `submit` fails, the dialog stays open with its input and shows the error.
 * @param {Prompt & {submit: () => Promise<void>}} prompt
 * @returns {Promise<boolean>} false if the user cancelled
 */
export function showDialog({ title, content, confirm, danger, error, submit }) {
  const problem = h("p", { class: "notice bad", role: "alert", hidden: !error }, error);
  const cancel = button("Cancel", () => dialog.close());
  const accept = h("button", { class: danger ? "danger" : "primary" }, confirm);
  const form = h(
    "form",
    { class: "stack" },
    h("h2", {}, title),
    ...content,
    problem,
    h("footer", {}, cancel, accept),
  );
  const dialog = h("dialog", { "aria-label": title }, form);
  const open = () => document.body.appendChild(dialog).showModal();

  form.addEventListener("submit", async (event) => {
    event.preventDefault();
    accept.disabled = cancel.disabled = problem.hidden = true;
    try {
      await submit();
      dialog.close("confirmed");
    } catch (failure) {
      problem.textContent = errorText(failure);
      accept.disabled = cancel.disabled = problem.hidden = false;
      // The user may have navigated away meanwhile, but must still learn of the failure.
      if (!dialog.open) open();
      cancel.focus();
    }
  });
  dialog.addEventListener("cancel", (event) => {
    if (cancel.disabled) event.preventDefault();
  });
  open();
  return new Promise((resolve) => {
    dialog.addEventListener("close", () => {
      dialog.remove();
      resolve(dialog.returnValue === "confirmed");
    });
  });
}
