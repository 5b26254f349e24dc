package io.rondo.examples.tpch;

import io.rondo.formats.row.Column;
import io.rondo.formats.row.Decimal;
import java.math.BigDecimal;
import java.time.LocalDate;

/** The rows of the tables with money as decimals, which is how the specification has it. */
final class Decimals {
    private Decimals() {}

    record ExactSupplier(
            @Column("s_suppkey") long key,
            @Column("s_name") String name,
            @Column("s_address") String address,
            @Column("s_nationkey") long nation,
            @Column("s_phone") String phone,

            @Column("s_acctbal") @Decimal(precision = 15, scale = 2)
            BigDecimal balance,

            @Column("s_comment") String comment) {
        ExactSupplier(Supplier supplier) {
            this(
                    supplier.key(),
                    supplier.name(),
                    supplier.address(),
                    supplier.nation(),
                    supplier.phone(),
                    exact(supplier.balance()),
                    supplier.comment());
        }
    }

    record ExactCustomer(
            @Column("c_custkey") long key,
            @Column("c_name") String name,
            @Column("c_address") String address,
            @Column("c_nationkey") long nation,
            @Column("c_phone") String phone,

            @Column("c_acctbal") @Decimal(precision = 15, scale = 2)
            BigDecimal balance,

            @Column("c_mktsegment") String segment,
            @Column("c_comment") String comment) {
        ExactCustomer(Customer customer) {
            this(
                    customer.key(),
                    customer.name(),
                    customer.address(),
                    customer.nation(),
                    customer.phone(),
                    exact(customer.balance()),
                    customer.segment(),
                    customer.comment());
        }
    }

    record ExactPart(
            @Column("p_partkey") long key,
            @Column("p_name") String name,
            @Column("p_mfgr") String manufacturer,
            @Column("p_brand") String brand,
            @Column("p_type") String type,
            @Column("p_size") int size,
            @Column("p_container") String container,

            @Column("p_retailprice") @Decimal(precision = 15, scale = 2)
            BigDecimal retailPrice,

            @Column("p_comment") String comment) {
        ExactPart(Part part) {
            this(
                    part.key(),
                    part.name(),
                    part.manufacturer(),
                    part.brand(),
                    part.type(),
                    part.size(),
                    part.container(),
                    exact(part.retailPrice()),
                    part.comment());
        }
    }

    record ExactSupply(
            @Column("ps_partkey") long part,
            @Column("ps_suppkey") long supplier,
            @Column("ps_availqty") int available,

            @Column("ps_supplycost") @Decimal(precision = 15, scale = 2)
            BigDecimal cost,

            @Column("ps_comment") String comment) {
        ExactSupply(Supply supply) {
            this(supply.part(), supply.supplier(), supply.available(), exact(supply.cost()), supply.comment());
        }
    }

    record ExactOrder(
            @Column("o_orderkey") long key,
            @Column("o_custkey") long customer,
            @Column("o_orderstatus") String status,

            @Column("o_totalprice") @Decimal(precision = 15, scale = 2)
            BigDecimal totalPrice,

            @Column("o_orderdate") LocalDate date,
            @Column("o_orderpriority") String priority,
            @Column("o_clerk") String clerk,
            @Column("o_shippriority") int shipPriority,
            @Column("o_comment") String comment) {
        ExactOrder(Order order) {
            this(
                    order.key(),
                    order.customer(),
                    order.status(),
                    exact(order.totalPrice()),
                    order.date(),
                    order.priority(),
                    order.clerk(),
                    order.shipPriority(),
                    order.comment());
        }
    }

    record ExactLineItem(
            @Column("l_orderkey") long order,
            @Column("l_partkey") long part,
            @Column("l_suppkey") long supplier,
            @Column("l_linenumber") int number,

            @Column("l_quantity") @Decimal(precision = 15, scale = 2)
            BigDecimal quantity,

            @Column("l_extendedprice") @Decimal(precision = 15, scale = 2)
            BigDecimal price,

            @Column("l_discount") @Decimal(precision = 15, scale = 2)
            BigDecimal discount,

            @Column("l_tax") @Decimal(precision = 15, scale = 2)
            BigDecimal tax,

            @Column("l_returnflag") String returnFlag,
            @Column("l_linestatus") String status,
            @Column("l_shipdate") LocalDate shipDate,
            @Column("l_commitdate") LocalDate commitDate,
            @Column("l_receiptdate") LocalDate receiptDate,
            @Column("l_shipinstruct") String shipInstructions,
            @Column("l_shipmode") String shipMode,
            @Column("l_comment") String comment) {
        ExactLineItem(LineItem item) {
            this(
                    item.order(),
                    item.part(),
                    item.supplier(),
                    item.number(),
                    exact(item.quantity()),
                    exact(item.price()),
                    exact(item.discount()),
                    exact(item.tax()),
                    item.returnFlag(),
                    item.status(),
                    item.shipDate(),
                    item.commitDate(),
                    item.receiptDate(),
                    item.shipInstructions(),
                    item.shipMode(),
                    item.comment());
        }

        BigDecimal revenue() {
            return price.multiply(BigDecimal.ONE.subtract(discount));
        }

        BigDecimal charge() {
            return revenue().multiply(BigDecimal.ONE.add(tax));
        }
    }

    private static BigDecimal exact(double amount) {
        return BigDecimal.valueOf(Math.round(amount * 100), 2);
    }
}
