#include "node/picture/address.h"

#include <gtest/gtest.h>

#include <sstream>

namespace {

using node::AddressScope;

void expect_scope(AddressScope scope, const std::string& hosts) {
  std::istringstream words(hosts);
  for (std::string host; words >> host;) EXPECT_EQ(node::address_scope(host), scope) << host;
}

TEST(PictureAddress, ReservedBlocksArePrivate) {
  expect_scope(AddressScope::kPrivate,
               "0.0.0.0 10.0.0.0 10.255.255.255 100.64.0.0 100.127.255.255 169.254.0.1 172.16.0.0 "
               "172.31.255.255 192.0.0.1 192.168.1.1 198.19.0.1 224.0.0.1 255.255.255.255 "
               ":: fc00::1 fd12::1 fe80::1 fec0::1 ff02::1 2001:db8::1");
}

TEST(PictureAddress, TheirNeighborsArePublic) {
  expect_scope(AddressScope::kPublic,
               "9.255.255.255 11.0.0.0 100.63.255.255 100.128.0.0 128.0.0.0 172.15.255.255 "
               "172.32.0.0 192.169.0.0 223.255.255.255 2001:200::1 2a00::1");
}

TEST(PictureAddress, AnIpv4AddressCannotHideInIpv6) {
  expect_scope(AddressScope::kPrivate,
               "::ffff:10.0.0.1 ::ffff:a9fe:1 ::10.0.0.1 64:ff9b::10.0.0.1 64:ff9b::127.0.0.1 "
               "64:ff9b:1::1 2002:a00:1:: 2001::1");
  expect_scope(AddressScope::kPublic, "::ffff:11.0.0.1 64:ff9b::11.0.0.1");
}

TEST(PictureAddress, RecognizesLoopbackAndNames) {
  expect_scope(AddressScope::kLoopback, "127.0.0.1 127.255.0.9 ::1 ::ffff:127.0.0.1 localhost");
  expect_scope(AddressScope::kUnknown, "example.org 127.0.0.1.example.org");
}

}  // namespace
