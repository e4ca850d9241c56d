// A load balancer in front of the admin listeners, which a test steers.
import { request as forward } from "node:http";
import { listen } from "./providers.mjs";

// `upstream(path)` returns the URL to which a request goes.
export async function startBalancer(upstream) {
  const balancer = await listen(({ method, url, headers }, body, response) => {
    const relay = (answer) => answer.pipe(response.writeHead(answer.statusCode, answer.headers));
    const sent = forward(upstream(url), { method, headers }, relay);
    sent.on("error", () => response.destroy()).end(body);
    response.on("close", () => sent.destroy());
    return false;
  });
  return { ...balancer, url: balancer.url.replace("127.0.0.1", "muster.localhost") };
}
