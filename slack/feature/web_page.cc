#include "slack/feature/web_page.h"

#include "slack/text/typed_text.h"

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
  button { font: inherit; font-weight: 600; width: 100%; padding: 1rem; }
</style>
)";

}  // namespace

RouteResponse web_page(int status, std::string_view title, std::string_view text,
                       std::string_view button) {
  const std::string form =
      button.empty() ? ""
                     : R"(<form method="post"><button>)" + escape_xml(button) + "</button></form>";
  return {status,
          "text/html; charset=utf-8",
          std::string(kPageHead) + "<main><h1>" + escape_xml(title) + "</h1><p>" +
              escape_xml(text) + "</p>" + form + "</main>\n",
          {{"Content-Security-Policy",
            "default-src 'none'; style-src 'unsafe-inline'; frame-ancestors 'none'"},
           {"Referrer-Policy", "no-referrer"}}};
}

}  // namespace slack
