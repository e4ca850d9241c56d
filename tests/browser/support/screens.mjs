// What the stories about on-call check on each screen, at the width of a desktop and of a phone.
import assert from "node:assert/strict";
import { until } from "./waiting.mjs";

export const WIDTHS = {
  1440: { viewport: { width: 1440, height: 900 } },
  390: { viewport: { width: 390, height: 800 }, hasTouch: true, isMobile: true },
};

// The screen is accessible, fits its window, and shows no person's id.
export async function checkScreen(tab) {
  await tab.page.locator(".skeleton").first().waitFor({ state: "hidden" });
  assert.deepEqual(await tab.accessibilityFindings(), []);
  const width = await tab.page.evaluate(() => document.documentElement.scrollWidth);
  assert.equal(width, tab.page.viewportSize().width);
  assert.doesNotMatch(await tab.page.locator("body").innerText(), /\bP-[a-z]/);
  assert.deepEqual(tab.problems, []);
}

export const mailsTo = async (mailpit, address) =>
  (await mailpit.messages()).filter(({ To }) => To[0].Address === address);

// Waits for an e-mail, and returns its first link.
export async function linkInMail(mailpit, address, subject) {
  const find = async () =>
    (await mailsTo(mailpit, address)).find(({ Subject }) => Subject.includes(subject));
  return (await until(`"${subject}" for ${address}`, find)).Text.match(/http\S+/)[0];
}
