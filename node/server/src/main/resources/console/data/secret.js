/** @file Asks for the shared secret, and keeps it for this tab only. */
import { showDialog } from "../ui/dialog.js";
import { byId, h } from "../ui/dom.js";
import { field } from "../ui/parts.js";

/** Includes the path, because one proxy may serve several clusters. */
const STORAGE_KEY = `starling-secret:${location.pathname}`;

/** @type {string | null} */
let secret = null;

/** @param {(storage: Storage) => void} use */
function withStorage(use) {
  try {
    use(sessionStorage);
  } catch {
    // The browser blocks storage, so the secret lasts until the page is reloaded.
  }
}

/** @param {string | null} value */
function store(value) {
  secret = value;
  withStorage((storage) =>
    value === null ? storage.removeItem(STORAGE_KEY) : storage.setItem(STORAGE_KEY, value),
  );
  byId("forget-secret").hidden = value === null;
}

export const storedSecret = () => secret;

export const forgetSecret = () => store(null);

export function initSecret() {
  withStorage((storage) => store(storage.getItem(STORAGE_KEY)));
  byId("forget-secret").addEventListener("click", () => {
    forgetSecret();
    location.reload();
  });
}

/**
 * @param {boolean} rejected whether the node refused the previous secret
 * @returns {Promise<boolean>} whether the user entered one
 */
export function askForSecret(rejected) {
  const input = h("input", {
    type: "password",
    name: "secret",
    required: true,
    autocomplete: "off",
  });
  return showDialog({
    title: "Enter the shared secret",
    content: [
      h(
        "p",
        {},
        "Key names, events and actions need the contents of the cluster's secret file. Only this tab keeps it.",
      ),
      !isSecureContext &&
        h(
          "p",
          { class: "notice warn" },
          "This connection is not encrypted. Use it only on a trusted network.",
        ),
      field("Shared secret", input),
    ],
    error: rejected ? "The node did not accept that secret." : "",
    confirm: "Continue",
    async submit() {
      if (/[^ -\u00ff]/.test(input.value))
        throw new Error("A browser can send only Latin-1 characters in a secret.");
      store(input.value.trim());
    },
  });
}
