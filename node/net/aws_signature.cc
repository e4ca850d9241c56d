#include "node/net/aws_signature.h"

#include <algorithm>
#include <map>
#include <string>
#include <utility>

#include "crdt/base/bytes.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/calendar.h"
#include "slack/base/text/sha256.h"

namespace node {
namespace {

std::string canonical_query(std::string_view query) {
  std::multimap<std::string_view, std::string_view> parameters;
  while (!query.empty()) {
    const std::string_view one = query.substr(0, query.find('&'));
    const std::size_t name_size = std::min(one.find('='), one.size());
    parameters.emplace(one.substr(0, name_size), one.substr(std::min(name_size + 1, one.size())));
    query.remove_prefix(std::min(one.size() + 1, query.size()));
  }
  std::string text;
  for (const auto& [name, value] : parameters) {
    text.append(text.empty() ? "" : "&").append(name).append("=").append(value);
  }
  return text;
}

}  // namespace

HttpHeaders aws_signature_headers(const WebRequest& request, crdt::WallTime now) {
  const AwsScope aws = request.aws.value_or(AwsScope{});
  std::string_view rest = std::string_view(request.url).substr(request.url.find("//") + 2);
  const std::string_view host = rest.substr(0, rest.find_first_of("/?"));
  rest.remove_prefix(host.size());
  const std::string_view path = rest.substr(0, rest.find('?'));
  const std::string_view query = rest.substr(std::min(path.size() + 1, rest.size()));
  std::string time = slack::timestamp_text(now);
  std::erase_if(time, [](char c) { return c == '-' || c == ':'; });

  std::map<std::string, std::string> headers{{"host", std::string(host)}, {"x-amz-date", time}};
  for (const auto& [name, value] : request.headers) {
    headers.emplace(slack::to_lower(name), slack::trim(value));
  }
  std::string canonical = request.method + '\n';
  canonical.append(path.empty() ? "/" : path).append("\n").append(canonical_query(query));
  std::string names;
  for (const auto& [name, value] : headers) {
    canonical.append("\n").append(name).append(":").append(value);
    names.append(names.empty() ? "" : ";").append(name);
  }
  const auto body_hash = headers.find("x-amz-content-sha256");
  canonical.append("\n\n").append(names).append("\n");
  canonical += body_hash == headers.end() ? slack::sha256_hex(request.body) : body_hash->second;

  std::string key = "AWS4" + request.password;
  std::string scope;
  for (const std::string& part :
       {time.substr(0, time.find('T')), aws.region, aws.service, std::string("aws4_request")}) {
    key = slack::hmac_sha256(key, part);
    scope.append(scope.empty() ? "" : "/").append(part);
  }
  const std::string signature = crdt::to_hex(slack::hmac_sha256(
      key, "AWS4-HMAC-SHA256\n" + time + '\n' + scope + '\n' + slack::sha256_hex(canonical)));
  return {{"Host", std::string(host)},
          {"X-Amz-Date", time},
          {"Authorization", "AWS4-HMAC-SHA256 Credential=" + request.user + '/' + scope +
                                ", SignedHeaders=" + names + ", Signature=" + signature}};
}

}  // namespace node
