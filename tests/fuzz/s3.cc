// S3 URLs and the responses of AWS services: no input may alter a request's host or headers.
#include "node/backup/s3/catalog.h"
#include "node/os/log.h"
#include "node/s3/instance_profile.h"
#include "node/s3/protocol.h"
#include "tests/support/fuzz_target.h"

FUZZ_TARGET(s3) {
  node::WebRequest request{.url = "https://s3.example.com/"};
  if (const auto object = node::parse_s3_url(bytes)) {
    request.url =
        node::object_url({.endpoint = "https://s3.example.com", .path_style = false}, *object);
    CHECK(request.url.substr(0, request.url.find('/', 8)).ends_with("s3.example.com"));
    CHECK(request.url.find_first_of("@?# ") == std::string::npos);
  }
  if (const auto keys = node::parse_assumed_keys(bytes)) {
    node::add_aws_signing(request, "s3", "us-east-1", *keys);
  }
  if (const auto keys = node::parse_instance_keys(bytes)) {
    node::add_aws_signing(request, "s3", "us-east-1", *keys);
  }
  if (const auto role = node::parse_instance_role(bytes)) {
    CHECK(role->find_first_of("/?# \r\n") == std::string::npos);
  }
  if (const auto page = node::parse_listing(bytes)) {
    request.url = node::object_url({.endpoint = "https://s3.example.com"}, {"bucket", ""},
                                   {{"continuation-token", page->next}});
    CHECK(request.url.find_first_of("&# ") == std::string::npos);
  }
  if (const auto backup = node::parse_stored_backup({std::string(bytes), 1})) {
    CHECK(bytes.ends_with(node::backup_name(backup->time, backup->maker)));
  }
  CHECK(node::validate(request).has_value());

  const node::HttpAnswer refusal{403, {}, std::string(bytes)};
  const std::string message = node::check_aws_response("S3", refusal).error().message;
  CHECK(message.size() < 100 && node::escape_control(message) == message);
}
