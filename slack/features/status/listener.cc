#include "slack/features/status/listener.h"

#include <array>
#include <utility>

#include "slack/features/status/site/html.h"

namespace slack::status_page {
namespace {

constexpr std::array<std::string_view, 1> kConditionalHeaders{"If-None-Match"};

RouteResponse public_response(int status, std::string_view content_type, std::string body) {
  return {status,
          content_type,
          std::move(body),
          {{"Access-Control-Allow-Origin", "*"},
           {"Content-Security-Policy", "default-src 'none'; style-src 'self'; img-src data:"}}};
}

RouteResponse serve_public(Site& site, const RouteRequest& request, bool is_in_console) {
  const auto page = site.refresh();
  if (!page) return public_response(503, "text/plain", "This page is unavailable. Try again.\n");
  if (*page == nullptr || (is_in_console && !(*page)->settings.url.ends_with(kConsoleSitePath)))
    return public_response(404, "text/plain", "There is no status page.\n");
  if (request.parts.empty()) return {302, "text/plain", "", {{"Location", "status/"}}};
  const std::string path(request.parts.at(0));
  const SiteFile* file = site.file(path.empty() ? std::string(kFrontPagePath) : path);
  if (file == nullptr) file = site.file(path + ".html");  // Statuspage's addresses have none.
  if (file == nullptr)
    return public_response(404, "text/html; charset=utf-8", missing_page(**page));
  const std::string tag = '"' + file->hash + '"';
  // A proxy that compresses makes the tag weak, and a cache can list several.
  const bool is_known = request.headers.at(0).contains(tag);
  RouteResponse response = is_known ? public_response(304, {}, {})
                                    : public_response(200, file->content_type, file->body);
  response.headers.emplace_back("ETag", tag);
  response.headers.emplace_back("Cache-Control", kPublicCacheControl);
  return response;
}

}  // namespace

std::vector<Route> site_routes(const std::function<Site&()>& site) {
  const auto serve = [&](bool is_in_console) {
    return
        [=](const RouteRequest& request) { return serve_public(site(), request, is_in_console); };
  };
  return {{"GET", "/*", Access::kStatusPage, "", serve(false), any_parameters(), 0,
           kConditionalHeaders},
          {"GET", kConsoleSitePath, Access::kOpen, "Redirect to the status page", serve(true),
           any_parameters()},
          {"GET", "/ui/status/*", Access::kOpen, "Read a file of the status page", serve(true),
           any_parameters(), kSmallBodyBytesMax, kConditionalHeaders}};
}

bool is_served_here(const AppSettings& settings, std::string_view page_url) {
  return settings.serves_status_page ||
         page_url.substr(0, page_url.find_last_not_of('/') + 1).ends_with(kConsoleSitePath);
}

}  // namespace slack::status_page
