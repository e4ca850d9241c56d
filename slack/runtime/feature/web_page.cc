#include "slack/runtime/feature/web_page.h"

#include <algorithm>
#include <utility>

#include "slack/base/text/ascii.h"
#include "slack/base/text/typed_text.h"

namespace slack {
namespace {

constexpr std::string_view kPageHead = R"(<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>Muster</title>
<style>
  body { font: 1.1rem/1.5 system-ui, sans-serif; max-width: 32rem; margin: 20vh auto; }
  main { padding: 0 1rem; overflow-wrap: anywhere; white-space: pre-line; }
  button { font: inherit; font-weight: 600; width: 100%; padding: 1rem; margin-bottom: 1rem; }
</style>
)";

}  // namespace

RouteResponse web_page(int status, std::string_view title, std::string_view text,
                       const std::vector<PageButton>& buttons) {
  std::string form;
  for (const auto& [label, action] : buttons) {
    form += R"(<form method="post")";
    if (!action.empty()) form.append(R"( action=")").append(escape_xml(action)) += '"';
    form.append("><button>").append(escape_xml(label)).append("</button></form>");
  }
  return {status,
          "text/html; charset=utf-8",
          std::string(kPageHead) + "<main><h1>" + escape_xml(title) + "</h1><p>" +
              escape_xml(text) + "</p>" + form + "</main>\n",
          {{"Content-Security-Policy",
            "default-src 'none'; style-src 'unsafe-inline'; frame-ancestors 'none'"},
           {"Referrer-Policy", "no-referrer"}}};
}

RouteResponse redirect_to(std::string url) {
  return {
      303, "text/plain", "", {{"Location", std::move(url)}, {"Referrer-Policy", "no-referrer"}}};
}

std::string_view cookie_in(std::string_view cookies, std::string_view name) {
  while (!cookies.empty()) {
    const std::size_t end = std::min(cookies.find(';'), cookies.size());
    const std::string_view cookie = trim(cookies.substr(0, end));
    if (cookie.starts_with(name) && cookie.substr(name.size()).starts_with('='))
      return cookie.substr(name.size() + 1);
    cookies.remove_prefix(std::min(end + 1, cookies.size()));
  }
  return {};
}

}  // namespace slack
